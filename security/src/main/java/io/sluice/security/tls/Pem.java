/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import io.sluice.settings.value.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Reads certificates and a private key (PKCS#8, PKCS#1 or SEC1) from PEM text. Error messages never quote the text. */
final class Pem {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String VERSION_0 = "020100";
    private static final String RSA_ALGORITHM = "06092a864886f70d0101010500";
    private static final String EC_ALGORITHM = "06072a8648ce3d0201";
    private static final int SEC1_CURVE = 0xa0;
    private static final String UNSUPPORTED_ENCRYPTION =
            "the encryption of the private key is not supported; convert it with openssl pkcs8 -topk8 -v2 aes-256-cbc";

    private final List<Block> blocks = new ArrayList<>();

    private record Block(String label, Secret content) {}

    Pem(Secret source) throws GeneralSecurityException {
        String text = source.text();
        Matcher begin = BEGIN.matcher(text);
        while (begin.find()) {
            String label = begin.group(1);
            int end = text.indexOf("-----END " + label + "-----", begin.end());
            if (end < 0) {
                throw new GeneralSecurityException("the " + label + " is incomplete");
            }
            blocks.add(new Block(label, decode(label, text.substring(begin.end(), end))));
        }
    }

    private static Secret decode(String label, String body) throws GeneralSecurityException {
        if (body.contains("Proc-Type:")) {
            throw new GeneralSecurityException(UNSUPPORTED_ENCRYPTION);
        }
        try {
            return Secret.of(Base64.getDecoder().decode(body.replaceAll("\\s", "")));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the " + label + " is not valid Base64", e);
        }
    }

    List<Certificate> certificates() throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().equals("CERTIFICATE")) {
                certificates.add(factory.generateCertificate(
                        new ByteArrayInputStream(block.content().bytes())));
            }
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("found no certificate in PEM format");
        }
        return certificates.stream().distinct().toList();
    }

    /** @param algorithm the algorithm of the public key in the certificate */
    PrivateKey key(String algorithm, Optional<Secret> password) throws GeneralSecurityException {
        List<Block> keys = blocks.stream()
                .filter(block -> block.label().endsWith("PRIVATE KEY"))
                .toList();
        if (keys.size() != 1) {
            throw new GeneralSecurityException("expected one private key in PEM format, found " + keys.size());
        }
        byte[] key = keys.get(0).content().bytes();
        try {
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(
                            switch (keys.get(0).label()) {
                                case "RSA PRIVATE KEY" -> toPkcs8(key, hex(RSA_ALGORITHM));
                                case "EC PRIVATE KEY" ->
                                    toPkcs8(
                                            key,
                                            hex(EC_ALGORITHM),
                                            Der.read(ByteBuffer.wrap(key)).child(SEC1_CURVE));
                                case "ENCRYPTED PRIVATE KEY" -> decrypt(key, password);
                                default -> new PKCS8EncodedKeySpec(key);
                            });
        } catch (InvalidKeySpecException | RuntimeException e) {
            throw new GeneralSecurityException(
                    "the private key is damaged, or is not an " + algorithm + " key as the certificate requires", e);
        }
    }

    private static PKCS8EncodedKeySpec toPkcs8(byte[] key, byte[]... algorithm) {
        return new PKCS8EncodedKeySpec(Der.encode(
                Der.SEQUENCE, hex(VERSION_0), Der.encode(Der.SEQUENCE, algorithm), Der.encode(Der.OCTET_STRING, key)));
    }

    private static PKCS8EncodedKeySpec decrypt(byte[] key, Optional<Secret> password) throws GeneralSecurityException {
        Secret secret = password.orElseThrow(
                () -> new GeneralSecurityException("the private key is encrypted; set ssl.key.password"));
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(key);
            String name = info.getAlgName();
            Cipher cipher = Cipher.getInstance(name);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(name).generateSecret(new PBEKeySpec(secret.chars())),
                    info.getAlgParameters());
            return info.getKeySpec(cipher);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new GeneralSecurityException(UNSUPPORTED_ENCRYPTION, e);
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException("can't decrypt the private key; check ssl.key.password", e);
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
