import { readFileSync } from 'node:fs';
import type { Execution, Tally } from './check';

interface Advisory {
  readonly title: string;
  readonly severity: string;
  readonly url: string;
}

/** The output of `npm audit --json`. In `via`, a string names a dependency through which the package is affected. */
interface AuditReport {
  readonly vulnerabilities?: Readonly<Record<string, { readonly via: readonly (Advisory | string)[] }>>;
  readonly statusCode?: number;
}

const NOTICE_TITLE = /^={80}\n(\S+) \d\S* \(/gm;

/**
 * Judges `npm audit --json`. Every dependency is a development one, so the built notices decide which packages reach
 * users. A registry that doesn't answer leaves the check skipped, never passed.
 */
export const byAuditOfBundle =
  (noticesFile: string) =>
  ({ stdout }: Execution): Tally => {
    const { vulnerabilities, statusCode }: AuditReport = stdout.startsWith('{') ? JSON.parse(stdout) : {};
    if (!vulnerabilities) {
      const reason = `the registry gave no audit report${statusCode ? ` (HTTP ${statusCode})` : ''}`;
      return { passed: 0, failed: 0, skipped: [reason], text: `${reason}\n` };
    }
    const bundled = new Set([...readFileSync(noticesFile, 'utf8').matchAll(NOTICE_TITLE)].map(([, name]) => name));
    const findings = Object.entries(vulnerabilities)
      .filter(([name]) => bundled.has(name))
      .flatMap(([name, { via }]) =>
        via.flatMap((each) => (typeof each === 'string' ? [] : `${name}: ${each.severity}: ${each.title} ${each.url}`)),
      );
    const text = [`${bundled.size} bundled packages, ${findings.length} known vulnerabilities`, ...findings].join('\n');
    const isClean = bundled.size > 0 && findings.length === 0;
    return { passed: Number(isClean), failed: Number(!isClean), text: `${text}\n` };
  };
