/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Protobuf. Everything works on descriptors, so that both forms of a file agree.
 *
 * <pre>
 *   text    ProtoText (Wire), ProtoReader, Linker
 *   base64  Linker, ProtoPrinter, and then as text
 * </pre>
 */
package io.sluice.schemas.protobuf;
