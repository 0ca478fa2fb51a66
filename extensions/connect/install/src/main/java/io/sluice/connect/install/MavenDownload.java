/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositoryCache;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.supplier.SessionBuilderSupplier;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.transfer.RepositoryOfflineException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;

/** Brings artifacts and their dependencies from Maven repositories into a draft. */
final class MavenDownload {
    private static final int SILENCE_MS = 60_000;

    private final MavenSettings settings;
    private final Path localRepository;
    private final Consumer<String> notices;
    private final Progress progress = new Progress();

    MavenDownload(MavenSettings settings, Path localRepository, Consumer<String> notices) {
        this.settings = settings;
        this.localRepository = localRepository;
        this.notices = notices;
    }

    /** @param scratch an empty folder, for jars that the local repository has without a checksum */
    void add(Recipe recipe, Checksums checksums, Path scratch, Draft draft) throws IOException {
        Set<String> names = new HashSet<>();
        for (Artifact artifact : resolve(recipe.artifacts())) {
            checksums.requireExpected(recipe, artifact);
            Path jar = artifact.getPath();
            String name = jar.getFileName().toString();
            if (checksums.canVerify(artifact)) {
                checksums.verify(artifact);
            } else if (Files.mismatch(jar, fetchAgain(artifact, scratch)) >= 0) {
                throw unchecked(jar, "differs from the repository's jar");
            }
            draft.copy(jar, names.add(name) ? name : artifact.getGroupId() + "." + name);
        }
    }

    /** The resolver checks the new copy. The cached one stays, because it may be the user's own build. */
    private Path fetchAgain(Artifact cached, Path scratch) {
        try (RepositorySystem system = new RepositorySystemSupplier().get();
                CloseableSession session = session(system, scratch)) {
            List<RemoteRepository> repositories = system.newResolutionRepositories(session, settings.repositories());
            return system.resolveArtifact(session, new ArtifactRequest(cached.setPath(null), repositories, null))
                    .getArtifact()
                    .getPath();
        } catch (ArtifactResolutionException failure) {
            throw unchecked(cached.getPath(), "can't be downloaded again for a comparison");
        }
    }

    private static InstallFailure unchecked(Path jar, String problem) {
        return InstallFailure.failed(jar + " has no checksum, and " + problem + "; delete its folder, or if you trust"
                + " it, save its SHA-1 value beside it as " + jar.getFileName() + ".sha1");
    }

    /** @param coordinates of two versions of an artifact, the later in the list wins */
    List<Artifact> resolve(List<String> coordinates) {
        Map<String, Dependency> wanted = new LinkedHashMap<>();
        for (String artifact : coordinates) {
            wanted.put(
                    artifact.substring(0, artifact.lastIndexOf(':')),
                    new Dependency(new DefaultArtifact(artifact), JavaScopes.RUNTIME, false, WorkerJars.exclusions()));
        }
        try (RepositorySystem system = new RepositorySystemSupplier().get();
                CloseableSession session = session(system, localRepository)) {
            List<RemoteRepository> repositories = system.newResolutionRepositories(session, settings.repositories());
            try {
                CollectRequest request = new CollectRequest(List.copyOf(wanted.values()), null, repositories);
                DependencyNode root =
                        system.collectDependencies(session, request).getRoot();
                List<ArtifactRequest> jars = system
                        .flattenDependencyNodes(
                                session, root, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME))
                        .stream()
                        .filter(node -> node.getArtifact() != null
                                && node.getArtifact().getExtension().equals("jar"))
                        .map(ArtifactRequest::new)
                        .toList();
                jars.forEach(jar -> noteLicence(jar.getArtifact()));
                return system.resolveArtifacts(session, jars).stream()
                        .map(ArtifactResult::getArtifact)
                        .toList();
            } catch (RepositoryException failure) {
                throw explain(failure, coordinates.get(0), repositories);
            }
        }
    }

    private CloseableSession session(RepositorySystem system, Path folder) {
        SessionBuilder session = new SessionBuilderSupplier(system)
                .get()
                .withLocalRepositoryBaseDirectories(folder)
                .setCache(new DefaultRepositoryCache())
                .setChecksumPolicy(RepositoryPolicy.CHECKSUM_POLICY_FAIL)
                // Without its POM, an artifact would be installed without its dependencies.
                .setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false))
                // Only the user decides where code comes from, not a POM.
                .setIgnoreArtifactDescriptorRepositories(true)
                .setConfigProperty(ConfigurationProperties.REQUEST_TIMEOUT, SILENCE_MS)
                // The list of all groups in a repository is of no use for a few artifacts.
                .setConfigProperty("aether.remoteRepositoryFilter.prefixes", false)
                .setTransferListener(progress);
        settings.configure(session);
        return session.build();
    }

    private void noteLicence(Artifact artifact) {
        if (artifact.getArtifactId().startsWith("mysql-connector-j")) {
            notices.accept("this plugin includes MySQL's driver " + artifact.getVersion()
                    + ", which is not a part of Sluice. Its licence is the GPL 2, with the Universal FOSS Exception");
        }
    }

    private InstallFailure explain(RepositoryException failure, String first, List<RemoteRepository> repositories) {
        String from = repositories.stream().map(RemoteRepository::getUrl).collect(Collectors.joining(" or "));
        ArtifactResolutionException unresolved = cause(failure, ArtifactResolutionException.class);
        if (unresolved == null) {
            return InstallFailure.failed("can't tell what " + first + " needs: " + InstallFailure.reason(failure));
        }
        ArtifactResult result = unresolved.getResults().stream()
                .filter(each -> !each.isResolved())
                .findFirst()
                .orElseThrow();
        Artifact artifact = result.getRequest().getArtifact();
        String name = artifact.getGroupId() + ":" + artifact.getArtifactId() + ":" + artifact.getVersion();
        if (cause(unresolved, RepositoryOfflineException.class) != null) {
            return InstallFailure.failed(
                    name + " is not in " + localRepository + ", and " + settings.file() + " says offline");
        }
        if (result.isMissing()) {
            return InstallFailure.failed(name + " is not in " + from
                    + "; check the name and the version, or add its repository to " + settings.file());
        }
        if (cause(unresolved, ChecksumFailureException.class) != null) {
            return InstallFailure.failed(name + " from " + from
                    + " has a wrong checksum, or none; try again, and then tell the owner of the repository");
        }
        return InstallFailure.failed("can't fetch " + name + " from " + from + ": " + InstallFailure.reason(unresolved)
                + "; check the network, and the mirrors, proxies and logins in " + settings.file());
    }

    /** Null if there is none. */
    private static <T extends Throwable> T cause(Throwable failure, Class<T> type) {
        return failure == null || type.isInstance(failure) ? type.cast(failure) : cause(failure.getCause(), type);
    }

    /** Names each repository once, so that a long download is no silent wait. */
    private final class Progress extends AbstractTransferListener {
        private final Set<String> named = ConcurrentHashMap.newKeySet();

        @Override
        public void transferStarted(TransferEvent event) {
            String repository = event.getResource().getRepositoryUrl();
            if (named.add(repository)) {
                notices.accept("downloading from " + InstallFailure.printable(repository) + " ...");
            }
        }
    }
}
