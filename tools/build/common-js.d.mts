export const COMMON_JS: { format: 'cjs'; strict: true; dynamicImportInCjs: false };
