export function findChromium(): string | undefined;
export function findHeadlessShell(): string | undefined;
export function ensureChromium(): string | undefined;
export function ensureHeadlessShell(): string | undefined;
export function ensureFirefox(): string | undefined;
export function ensureWebKit(): string | undefined;
export function canHaveChromium(): boolean;
