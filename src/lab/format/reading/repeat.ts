/** The entries that one with `each` stands for: a copy for each machine, whose name replaces `$node` in every text. */
export function repeated<Entry extends { readonly each?: readonly string[] }>({
  each,
  ...entry
}: Entry): Omit<Entry, 'each'>[] {
  const copy = (name: string) =>
    JSON.parse(JSON.stringify(entry), (_key, value: unknown) =>
      typeof value === 'string' ? value.replace(/\$node\b/g, name) : value,
    );
  return each ? each.map(copy) : [entry];
}
