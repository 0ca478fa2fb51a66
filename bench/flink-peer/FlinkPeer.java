/* SPDX-License-Identifier: Apache-2.0 */
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;

/**
 * Flink in one JVM, for nexmark.sh. A line of the input is a script that ends with an INSERT, and the next line cancels its
 * job. Each is answered with a line when it is done. A job that fails ends the process.
 */
public class FlinkPeer {
    private static final Pattern SET = Pattern.compile("SET '(.+?)' = '(.+?)';");

    public static void main(String[] args) {
        var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String script = commands.readLine(); script != null; script = commands.readLine()) {
                JobClient job = start(script);
                var cancelled = new AtomicBoolean();
                CompletableFuture<?> ended = job.getJobExecutionResult().exceptionally(failure -> {
                    if (!cancelled.get()) {
                        exit(failure);
                    }
                    return null;
                });
                System.out.println("running");
                commands.readLine();
                cancelled.set(true);
                job.cancel();
                ended.get();
                System.out.println("stopped");
            }
        } catch (Exception failure) {
            exit(failure);
        }
        System.exit(0);
    }

    private static JobClient start(String script) throws Exception {
        var settings = new Configuration();
        SET.matcher(script).results().forEach(set -> settings.setString(set.group(1), set.group(2)));
        TableEnvironment flink = TableEnvironment.create(settings);
        TableResult last = null;
        for (String statement : SET.matcher(script).replaceAll("").strip().split(";")) {
            last = flink.executeSql(statement);
        }
        JobClient job = last.getJobClient().orElseThrow();
        // Flink has no notice of a job's start, so this asks. The wait ends at once if the job fails.
        CompletableFuture<?> ended = job.getJobExecutionResult();
        while (job.getJobStatus().get() != JobStatus.RUNNING) {
            try {
                ended.get(10, TimeUnit.MILLISECONDS);
                throw new IllegalStateException("The job has ended before it ran");
            } catch (TimeoutException starting) {
                continue;
            }
        }
        return job;
    }

    private static void exit(Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
