/* SPDX-License-Identifier: Apache-2.0 */
/** The programs of the example: the trucks, the server of the pages, and the MQTT route. */
package fleet;
