// SPDX-License-Identifier: Apache-2.0
// ESLint's recommended rules, and what is global where: pages of the broker run in browsers, everything else in Node.
const fs = require('node:fs');
const js = require('@eslint/js');
const globals = require('globals');

// These files are older than the limit on the length of a line. Add none.
const longLines = fs.readFileSync(`${__dirname}/long-lines`, 'utf8').trim().split('\n');

module.exports = [
  js.configs.recommended,
  { ignores: longLines.map((file) => `**/${file}`), rules: { 'max-len': ['error', 120] } },
  { languageOptions: { globals: globals.node } },
  { files: ['**/*.cjs'], languageOptions: { sourceType: 'commonjs' } },
  { files: ['**/src/main/**'], languageOptions: { globals: globals.browser } },
  {
    files: ['**/src/main/resources/**/console/**'],
    rules: {
      'no-restricted-syntax': ['error', {
        selector: ":function[async=true] AssignmentExpression[left.object.name='location'][left.property.name='hash']",
        message: 'The user may have left the page meanwhile. Use goFrom of navigation.js.',
      }],
    },
  },
  // what these hand to a page runs there
  { files: ['testing/system/clients/browser/**'], languageOptions: { globals: globals.browser } },
];
