/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

/** The reason why a case fails. */
final class CaseFailure extends RuntimeException {
    CaseFailure(String reason) {
        super(reason, null, false, false);
    }
}
