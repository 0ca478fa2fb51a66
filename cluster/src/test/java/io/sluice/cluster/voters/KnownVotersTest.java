/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownVotersTest {
    private static final ReplicaSet THREE = new ReplicaSet(2, List.of(3, 1, 2));

    @TempDir
    Path folder;

    @Test
    void aSetIsOnDiskBeforeAnybodyHearsOfIt() {
        KnownVoters voters = KnownVoters.open(folder);
        List<ReplicaSet> onDisk = new ArrayList<>();
        voters.onChange(set -> KnownVoters.open(folder).current().ifPresent(onDisk::add));

        voters.learn(THREE);

        assertThat(onDisk).containsExactly(THREE);
    }

    @Test
    void neitherAFlagNorAnOlderSetReplacesTheStoredOne() {
        KnownVoters.open(folder).learn(THREE);
        KnownVoters voters = KnownVoters.open(folder);

        voters.assume(List.of(1));
        voters.learn(new ReplicaSet(1, List.of(3, 1)));

        assertThat(voters.current()).contains(THREE);
    }

    @Test
    void aFlagIsNotStored() {
        KnownVoters.open(folder).assume(List.of(1, 2, 33));

        assertThat(KnownVoters.open(folder).current()).isEmpty();
    }

    @Test
    void aSetThatCannotBeStoredIsNotAdopted() {
        KnownVoters voters = KnownVoters.open(folder.resolve("missing"));

        assertThat(voters.learn(THREE)).isFalse();

        assertThat(voters.current()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"version=2,version=6", "voters=3,voters=7", "voters=3,voters=1", "version=,x=", "voters=,x=", "crc,x"})
    void aDamagedFileStopsTheStart(String intact, String damaged) throws IOException {
        KnownVoters.open(folder).learn(THREE);
        Path file = folder.resolve("voters.properties");

        Files.writeString(file, Files.readString(file).replace(intact, damaged));

        assertThatThrownBy(() -> KnownVoters.open(folder))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith(file + " is damaged");
    }
}
