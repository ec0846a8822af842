import { profileOf } from '../../machine/distribution/profile';
import { readConfig } from '../../servers/httpd/config';
import { ConfigInputs } from '../../servers/httpd/config-inputs';
import { HttpdConfigError } from '../../servers/httpd/syntax';
import type { Machine } from '../../world/machine';

/** What Apache would serve if its resource agent started it with a configuration file, or else with the usual one. */
export function httpdFacts(machine: Machine, path: string): { documentRoots: string[]; hasStatusPage: boolean } {
  const { config, root, pidFile } = profileOf(machine).httpd;
  // The pages may be on a volume that another node has mounted.
  const options = { root, pidFile, defines: ['STATUS'], skipsDocumentRootCheck: true };
  try {
    const { host, virtual, sections } = readConfig(new ConfigInputs(machine), path || config, options);
    return {
      documentRoots: [host, ...virtual].map(({ documentRoot }) => documentRoot),
      hasStatusPage: sections.some(({ handler }) => handler === 'server-status'),
    };
  } catch (error) {
    if (!(error instanceof HttpdConfigError)) throw error;
    return { documentRoots: [], hasStatusPage: false };
  }
}
