/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The clients of the process itself, of its callers and of its jobs. A login takes milliseconds, so they are kept. */
public final class Clients {
    private static final int KEPT = 256;

    private final Connection connection;
    private final Client engine;
    private final Pool<List<String>, Client> others = new Pool<>(Duration.ofMinutes(1), KEPT, Client::close);

    public Clients(Connection connection) {
        this.connection = connection;
        this.engine = new Client(connection.ofEngine());
    }

    public Connection connection() {
        return connection;
    }

    public Client engine() {
        return engine;
    }

    public <T> T as(String login, String job, Function<Client, T> work) {
        return others.use(List.of(login, job), () -> new Client(connection.ofJob(login, job)), work);
    }

    public void closeIdle() {
        others.closeIdle(client -> false);
    }
}
