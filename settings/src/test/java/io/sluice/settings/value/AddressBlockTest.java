/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressBlockTest {
    @ParameterizedTest
    @CsvSource({
        "10.1.2.3, 10.1.2.3, true",
        "10.1.2.3, 10.1.2.4, false",
        "10.1.2.0/23, 10.1.3.255, true",
        "10.1.2.0/23, 10.1.4.0, false",
        "0.0.0.0/0, 255.0.0.1, true",
        "0.0.0.0/0, ::1, false",
        "::1, 0:0:0:0:0:0:0:1, true",
        "::1, 0.0.0.1, false",
        "::ffff:10.1.2.3, 10.1.2.3, true",
        "::ffff:10.0.0.0/104, 10.9.9.9, true",
        "2001:DB8::/32, 2001:db8:1::2, true",
        "2001:db8::/32, 2001:db9::, false"
    })
    void addressesAreComparedByValue(String block, String address, boolean contained) throws Exception {
        assertThat(AddressBlock.parse(block).orElseThrow().contains(InetAddress.getAllByName(address)[0]))
                .isEqualTo(contained);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "1",
                "1.2.3",
                "1.2.3.256",
                "01.2.3.4",
                "1.2.3.4/33",
                "1.2.3.4/",
                "::1/129",
                ":::",
                "a:b",
                "::1%lo",
                " ::1"
            })
    void otherTextIsRefused(String text) {
        assertThat(AddressBlock.parse(text)).isEmpty();
    }
}
