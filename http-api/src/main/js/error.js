// SPDX-License-Identifier: Apache-2.0

/** What the server refused. `code` is for programs, `message` for people. */
export class SluiceError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.name = 'SluiceError';
    this.code = code;
  }
}
