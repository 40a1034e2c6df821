// ESLint's recommended rules. The console's modules run in a browser, and all other JavaScript in Node.js.
import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import globals from 'globals';

const CONSOLE = '**/io/arkeeper/cli/console/**';

export default defineConfig(
    js.configs.recommended,
    { files: [`${CONSOLE}/*.js`], languageOptions: { globals: globals.browser } },
    { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
);
