/** Given several plugs, these agents act on the first and report success: see test/recordings/fence-devices. */
export const usesFirstPlugOnly = (agent: string): boolean => ['fence_apc_snmp', 'fence_tripplite_snmp'].includes(agent);

/** The plugs that an agent really acts on. */
export function effectivePlugs(agent: string, plugs: readonly string[]): readonly string[] {
  return usesFirstPlugOnly(agent) ? plugs.slice(0, 1) : plugs;
}
