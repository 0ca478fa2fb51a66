/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.AttributeKey;
import io.sluice.settings.value.Principal;

/** The attribute of a request whose connection was authenticated by TLS. */
public record ClientCertificate(Principal principal) {
    public static final AttributeKey<ClientCertificate> KEY =
            AttributeKey.create("client-certificate", ClientCertificate.class);
}
