export const VERSION = '4.2 (2021-01-31)';
