/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Does the work of {@code sluice connect install} and {@code uninstall}. It is a program of its own, so that Maven's
 * libraries are neither on the broker's class path nor in the builds that use the test broker.
 *
 * <pre>
 *   install PLUGINS_FOLDER SOURCE [--name NAME] [--with LIBRARY]... [--maven-settings FILE] [--max-bytes N]
 *   uninstall PLUGINS_FOLDER NAME
 * </pre>
 */
public final class InstallMain {
    private static final long MAX_BYTES = 2L << 30;

    private InstallMain() {}

    public static void main(String[] args) throws URISyntaxException {
        Path jar = Path.of(InstallMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        PrintWriter out = new PrintWriter(System.out, true, UTF_8);
        System.exit(run(List.of(args), jar.getParent(), out, new PrintWriter(System.err, true, UTF_8)));
    }

    /**
     * The command line calls this from another class loader, so it has only types of the JDK.
     *
     * @param libraries {@code lib/connect} of the distribution
     * @return the exit code: 0 done, 1 failed, 2 wrongly called
     */
    public static int run(List<String> words, Path libraries, PrintWriter out, PrintWriter err) {
        return run(words, libraries, Checksums.bundled(), out, err);
    }

    static int run(List<String> words, Path libraries, Checksums checksums, PrintWriter out, PrintWriter err) {
        InstallFailure failure;
        try {
            execute(words, libraries, checksums, out, err);
            return 0;
        } catch (InstallFailure refused) {
            failure = refused;
        } catch (IOException io) {
            failure = InstallFailure.of(io);
        } catch (UncheckedIOException io) {
            failure = InstallFailure.of(io.getCause());
        } catch (InvalidPathException invalid) {
            failure = InstallFailure.usage(
                    invalid.getInput() + " can't be a file name here; use a UTF-8 locale, such as LANG=C.UTF-8");
        }
        err.println("sluice: " + failure.getMessage());
        return failure.exitCode();
    }

    private static void execute(
            List<String> words, Path libraries, Checksums checksums, PrintWriter out, PrintWriter err)
            throws IOException {
        if (words.size() < 3 || words.size() % 2 == 0 || !words.get(0).matches("(un)?install")) {
            throw InstallFailure.usage("call this with sluice connect install, or sluice connect uninstall");
        }
        Installer installer =
                new Installer(Path.of(words.get(1)).toAbsolutePath().normalize(), libraries, checksums, out, err);
        if (words.get(0).equals("uninstall")) {
            installer.uninstall(words.get(2));
            return;
        }
        Recipe recipe = Recipe.of(words.get(2), new Catalog(libraries));
        String name = recipe.name();
        Optional<Path> mavenSettings = Optional.empty();
        long maxBytes = MAX_BYTES;
        for (int i = 3; i < words.size(); i += 2) {
            String value = words.get(i + 1);
            switch (words.get(i)) {
                case "--name" -> name = value;
                case "--with" -> recipe = recipe.with(value);
                case "--maven-settings" -> mavenSettings = Optional.of(Path.of(value));
                case "--max-bytes" -> maxBytes = Long.parseLong(value);
                default -> throw InstallFailure.usage("unknown option " + words.get(i));
            }
        }
        installer.install(recipe.named(name), mavenSettings, maxBytes);
    }
}
