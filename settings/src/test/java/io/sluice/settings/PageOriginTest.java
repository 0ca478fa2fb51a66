/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageOriginTest {
    @ParameterizedTest
    @CsvSource({
        "https://example.org, https://example.org/",
        "https://example.org, HTTPS://Example.ORG:443",
        "http://example.org, http://example.org:80/",
        "http://localhost:3000, http://LOCALHOST:3000/",
        "https://xn--bcher-kva.example, https://Bücher.example",
        "http://[::1]:8080, http://[0:0:0:0:0:0:0:1]:8080",
        "http://my_app:3000, http://my_app:3000/",
        "chrome-extension://abcdefghijklmnop, chrome-extension://abcdefghijklmnop/",
        "moz-extension://2c127fa4-62c7-7e4f-90e5-472b45eecfdc, moz-extension://2c127fa4-62c7-7e4f-90e5-472b45eecfdc",
        "file://, file:///"
    })
    void oneOriginIsWrittenInSeveralWays(String one, String other) {
        assertThat(PageOrigin.parse(one)).isPresent().isEqualTo(PageOrigin.parse(other));
    }

    @ParameterizedTest
    @CsvSource({
        "https://example.org, http://example.org",
        "https://example.org, https://example.org:8443",
        "https://example.org, https://www.example.org"
    })
    void otherSchemesPortsAndNamesAreOtherOrigins(String one, String other) {
        assertThat(PageOrigin.parse(one)).isPresent().isNotEqualTo(PageOrigin.parse(other));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "example.org",
                "example.org:3000",
                "//example.org",
                "https://",
                "https://example.org/app",
                "https://example.org?x=1",
                "https://example.org:port",
                "https://example.org:70000",
                "https://me@example.org",
                "https://*.example.org",
                "http://[::1",
                "http://[:::1]",
                "https://a.example https://b.example",
                "null",
                "*",
                ""
            })
    void whatHasNoSchemeOrMoreThanHostAndPortIsNone(String text) {
        assertThat(PageOrigin.parse(text)).isEmpty();
    }
}
