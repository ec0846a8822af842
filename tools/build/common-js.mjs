/** Output options for a bundle that bin/code-cache.mjs loads. Kept bytecode can't call `import()`. */
export const COMMON_JS = { format: 'cjs', strict: true, dynamicImportInCjs: false };
