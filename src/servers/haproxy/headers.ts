/** The `http-request` and `http-response` rules that set a header to a fixed text, or delete it. */

export interface HeaderRule {
  readonly side: 'http-request' | 'http-response';
  readonly name: string;
  /** Null deletes the header. */
  readonly value: string | null;
}

/** Returns undefined for any other rule, and for one with a condition or a format variable. */
export function parseHeaderRule(
  side: HeaderRule['side'],
  [action, name, ...rest]: readonly string[],
): HeaderRule | undefined {
  if (name === undefined) return undefined;
  if (action === 'del-header' && rest.length === 0) return { side, name, value: null };

  const [, quoted, bare] = /^(?:"([^"%$\\]*)"|([^"'%\\ ]+))$/.exec(rest.join(' ')) ?? [];
  const value = quoted ?? bare;
  return action === 'set-header' && value !== undefined ? { side, name, value } : undefined;
}

export function applyHeaderRules(
  headers: Readonly<Record<string, string>>,
  side: HeaderRule['side'],
  proxies: readonly { readonly headerRules?: readonly HeaderRule[] }[],
): Record<string, string> {
  const rules = proxies.flatMap(({ headerRules = [] }) => headerRules).filter((rule) => rule.side === side);
  let entries = Object.entries(headers);
  for (const { name, value } of rules) {
    entries = entries.filter(([present]) => present.toLowerCase() !== name.toLowerCase());
    // Simulated servers look request headers up by their usual spelling.
    if (value !== null) entries.push([side === 'http-response' ? name.toLowerCase() : name, value]);
  }
  return Object.fromEntries(entries);
}
