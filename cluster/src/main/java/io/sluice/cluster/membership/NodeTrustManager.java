/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.security.tls.TlsMaterial;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts only the certificates of nodes. The authority may have signed those of clients too, so a trusted certificate must also be this node's own,
 * or share a DNS name with it.
 */
final class NodeTrustManager implements X509TrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTrustManager.class);
    private static final Integer DNS_NAME = 2;

    private final X509TrustManager authorities;
    private final X509Certificate own;
    private final SaidOnce refusals = new SaidOnce();

    private interface ChainCheck {
        void run() throws CertificateException;
    }

    NodeTrustManager(TlsMaterial material) {
        this.authorities = (X509TrustManager) material.trustManagers().getTrustManagers()[0];
        this.own = material.chain().get(0);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain[0], () -> authorities.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain[0], () -> authorities.checkServerTrusted(chain, authType));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }

    private void check(X509Certificate peer, ChainCheck chain) throws CertificateException {
        try {
            chain.run();
            if (!peer.equals(own) && Collections.disjoint(names(peer), names(own))) {
                throw new CertificateException("it has none of this node's DNS names " + names(own));
            }
        } catch (CertificateException refused) {
            String line = "%.256s: %.512s"
                    .formatted(peer.getSubjectX500Principal(), refused.getMessage())
                    .replaceAll("\\p{Cntrl}", "?");
            if (refusals.first(line)) {
                LOG.warn("refused a connection between nodes because of the certificate {}", line);
            }
            throw refused;
        }
    }

    /** Without {@code localhost}, which many tools add to every certificate. */
    private static List<String> names(X509Certificate certificate) throws CertificateException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(name -> DNS_NAME.equals(name.get(0)))
                .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                .filter(name -> !name.equals("localhost"))
                .toList();
    }
}
