/** The parameters whose values may stand in a report that is passed on. Any other value is withheld. */

import { withoutArguments } from './command-lines';
import { withKnownWords } from './known-words';
import { detached } from './logs/log-file';
import { MASK } from './secrets';
import type { FailedOperation, SettingChange, StoryEvent } from './story/events';

const HARMLESS = new Set(
  `target-role is-managed maintenance priority critical resource-stickiness migration-threshold failure-timeout multiple-active
  allow-migrate requires clone-max clone-min clone-node-max promotable promoted-max promoted-node-max master-max master-node-max
  notify ordered interleave globally-unique provides timeout interval on-fail record-pending standby
  cluster-name dc-version cluster-infrastructure have-watchdog last-lrm-refresh maintenance-mode no-quorum-policy symmetric-cluster
  stonith-enabled stonith-action stonith-timeout stonith-max-attempts stonith-watchdog-timeout concurrent-fencing startup-fencing
  priority-fencing-delay fence-reaction start-failure-is-fatal stop-all-resources shutdown-lock shutdown-lock-limit
  cluster-recheck-interval node-health-strategy placement-strategy batch-limit
  pcmk_host_list pcmk_host_map pcmk_host_check pcmk_delay_base pcmk_delay_max pcmk_reboot_action pcmk_off_action pcmk_reboot_timeout
  pcmk_off_timeout pcmk_monitor_timeout delay power_wait power_timeout login_timeout lanplus
  ip ipaddr cidr_netmask nic iflabel port plug directory fstype configfile vgname lvname vg_access_mode activation_mode
  drbd_resource dampen multiplier host_list pingd`.split(/\s+/),
);

/** Promotion scores and health are Pacemaker's own attributes. */
export const isHarmless = (name: string): boolean => HARMLESS.has(name) || /^(master-|#health)/.test(name);

/** A shorter value would hide ordinary words and numbers. */
const VALUE_LENGTH_MIN = 4;
const VALUES_MAX = 5_000;

/** The elements of CIBs and logs that hold a value. */
export function pairsIn(texts: Iterable<string>): Set<string> {
  const pairs = new Set<string>();
  for (const text of texts)
    for (const [pair] of text.matchAll(/<(?:nvpair|recipient)\s[^<]{0,4000}/g))
      pairs.add(detached(pair.replace(/"\/>\n.*/s, '"')));
  return pairs;
}

export class Withholder {
  readonly #values: string[];
  readonly #names: ReadonlySet<string>;
  readonly #quotations: string[];

  /** `names` are those of the nodes and resources, which a value may equal. `quotations` are those of `Secrets`. */
  constructor(pairs: ReadonlySet<string>, names: ReadonlySet<string>, quotations: Iterable<string>) {
    this.#names = names;
    this.#quotations = [...quotations].sort((a, b) => b.length - a.length);
    const values = [...pairs].flatMap((pair) => {
      const [name = '', value = ''] = [/\sname=(["'])(.*?)\1/, /\svalue=(["'])(.*?)\1/].map((at) => at.exec(pair)?.[2]);
      const isOwn = /^(fail-count-|last-failure-|shutdown$|#)/.test(name) || /^(true|false|none)$/i.test(value);
      return isHarmless(name) || isOwn || names.has(value) || value.length < VALUE_LENGTH_MIN
        ? []
        : [value, value.replaceAll('&amp;', '&')];
    });
    this.#values = [...new Set(values)].slice(0, VALUES_MAX).sort((a, b) => b.length - a.length);
  }

  /** For a sentence of Quorate's own about the configuration, which may name a value. */
  text(text: string): string {
    return this.#values.reduce((masked, value) => masked.replaceAll(value, MASK), text);
  }

  /** For what a program printed or logged. */
  quoted(text: string): string {
    return withKnownWords(withoutArguments(this.text(text), this.#names), this.#names);
  }

  /** For any sentence of Quorate's own, since many of them repeat an agent's reason. */
  sentence(text: string): string {
    return this.#quotations.reduce(
      (masked, quotation) =>
        masked.includes(quotation) ? masked.replaceAll(quotation, () => this.quoted(quotation)) : masked,
      text,
    );
  }

  event(event: StoryEvent): StoryEvent {
    switch (event.kind) {
      case 'configuration':
        return { ...event, changes: event.changes.map((change) => this.#change(change)) };
      case 'attribute':
        return this.#change(event);
      case 'failure':
        return this.#failure(event);
      case 'daemon':
        return { ...event, daemon: this.quoted(event.daemon), how: this.quoted(event.how) };
      case 'fencing':
        return {
          ...event,
          about: event.about && this.quoted(event.about),
          failure: event.failure && this.#failure(event.failure),
          error: event.error && this.quoted(event.error),
          devices: event.devices.map((device) => ({ ...device, error: device.error && this.quoted(device.error) })),
        };
      default:
        return event;
    }
  }

  #failure<Failure extends FailedOperation>(failure: Failure): Failure {
    const { result, expected, reason } = failure;
    return {
      ...failure,
      result: this.quoted(result),
      expected: expected && this.quoted(expected),
      reason: this.quoted(reason),
    };
  }

  #change<Change extends SettingChange>(change: Change): Change {
    const { parameter, before, after } = change;
    const shown = (value: string | null) =>
      value &&
      (parameter === null ? withKnownWords(this.text(value), this.#names) : isHarmless(parameter) ? value : MASK);
    return { ...change, before: shown(before), after: shown(after) };
  }
}
