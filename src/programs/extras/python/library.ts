const texts = import.meta.glob<string>('./library/*.py', { query: '?raw', import: 'default', eager: true });

/** Modules of the standard library as far as scripts of administrators use them; of `os`, what its native part lacks. */
export const library: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(texts).map(([path, text]) => [path.slice('./library/'.length, -'.py'.length), text]),
);
