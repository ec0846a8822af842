/** Key of the program that stands for packaged agents whose text isn't kept. A copy's key goes on with `/PROVIDER/TYPE`. */
export const AGENT_PROGRAM = 'ocf-agent';

const AGENT_PATH = /^\/usr\/lib\/ocf\/resource\.d(\/[^/]+\/[^/]+)$/;

/** An agent's file is known by its place until it is copied or moved. */
export const keyAt = (key: string, path: string): string =>
  key === AGENT_PROGRAM ? key + (AGENT_PATH.exec(path)?.[1] ?? '') : key;

/** The packaged agent that a key from `keyAt` stands for. */
export function agentOfKey(key: string): { provider: string; type: string } | undefined {
  const [program, provider = '', type = ''] = key.split('/');
  return program === AGENT_PROGRAM ? { provider, type } : undefined;
}
