/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SecretCipherTest {
    private final SecretCipher cipher = cipher(1);
    private final String ciphertext = cipher.encrypt("shop", "password", "grüße}");

    private static SecretCipher cipher(int fill) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) fill);
        return new SecretCipher(key);
    }

    @Test
    void theSameInputGivesTheSameCiphertextWhichFitsAReference() {
        assertThat(cipher(1).encrypt("shop", "password", "grüße}"))
                .isEqualTo(ciphertext)
                .matches("[\\w-]+");
        assertThat(cipher.encrypt("shop", "password", "grüße]")).doesNotStartWith(ciphertext.substring(0, 16));
    }

    @Test
    void aStoredCiphertextStaysReadable() {
        assertThat(cipher.decrypt("shop", "password", "pYTQUib1Rs4dHSo6BGmQh3EBiEYsbTIzwzbnjipvpgnsqlCF"))
                .contains("grüße}");
    }

    @Test
    void aCopyInAnotherPlaceCannotBeDecrypted() {
        assertThat(cipher.decrypt("shop", "password", ciphertext)).isPresent();
        assertThat(cipher.decrypt("other", "password", ciphertext)).isEmpty();
        assertThat(cipher.decrypt("shop", "topic", ciphertext)).isEmpty();
        assertThat(cipher.decrypt("shopp", "assword", ciphertext)).isEmpty();
        assertThat(cipher(2).decrypt("shop", "password", ciphertext)).isEmpty();
    }

    @Test
    void aDamagedCiphertextIsEmptyAndNoError() {
        for (String damaged : new String[] {"", "*", "AAAA", ciphertext.substring(4), ciphertext + "AAAA"}) {
            assertThat(cipher.decrypt("shop", "password", damaged)).isEmpty();
        }
    }
}
