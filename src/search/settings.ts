/** The settings that were given explicitly, each with the command that restores its default. Any of it may decide a race. */
import { setMeta, whileStopped } from '../analysis/review/commands';
import type { Site } from '../analysis/review/machines/site';
import { dropInPaths } from '../machine/unitload';
import { quoteIfNeeded } from '../shell/bash/quote';
import type { Translated } from '../text/translated';
import type { Element } from '../world/xml';
import { childNamed, walk } from '../xml/walk';

/** `prepare` is typed on every node, and then `fix` on one. If `prepare` is the whole cure, `fix` only checks it. */
export type Suspect = Translated & { readonly prepare?: string; readonly fix: string };

/** Pacemaker's own notes, and what says which services there are. Without those it would be another cluster. */
const IDENTITY =
  /^(dc-version|cluster-(name|infrastructure)|have-watchdog|last-lrm-refresh|target-role|promotable|notify|globally-unique|(clone|promoted|master)-(node-)?max|remote-.*)$/;
const OPERATION_OPTIONS = ['on-fail', 'start-delay', 'interval-origin', 'enabled'];
/** An agent's other parameters say what it manages, and may be secret. */
const TIMING_PARAMETER = /delay|sleep|wait|timeout|dampen|retr(y|ies)|attempts|interval|action|method/;
const UNITS = ['corosync', 'corosync-qdevice', 'pacemaker', 'sbd'];

/** `id` is the same wherever a setting has the same value. */
type ChangedSetting = Suspect & { readonly id: string };

const changed = (name: string, value: string, fix: string): ChangedSetting => ({
  id: `${name}=${value}`,
  ko: `${name} 설정이 기본값이 아닌 ${value}입니다.`,
  en: `${name} is set to ${value} instead of its default.`,
  fix,
});

/** The command that assigns to a set of attributes, if this attribute is worth a try. */
function setterOf(owner: Element, set: Element, name: string): string | undefined {
  const [id, assignment] = [quoteIfNeeded(owner.attributes.id ?? owner.name), `${quoteIfNeeded(name)}=`];
  if (IDENTITY.test(name)) return undefined;
  if (owner.name === 'crm_config') return `pcs property set ${assignment}`;
  if (owner.name === 'op_defaults') return `pcs resource op defaults update ${assignment}`;
  if (!['rsc_defaults', 'primitive', 'group', 'clone'].includes(owner.name)) return undefined;
  if (set.name === 'meta_attributes') return setMeta(id, assignment);
  if (set.name !== 'instance_attributes' || !TIMING_PARAMETER.test(name)) return undefined;
  return `pcs ${owner.attributes.class === 'stonith' ? 'stonith' : 'resource'} update ${id} ${assignment}`;
}

const attributesOf = (owner: Element): ChangedSetting[] =>
  owner.children.flatMap((set) =>
    set.children.flatMap(({ attributes: { name, value } }) => {
      const fix = name && value && setterOf(owner, set, name);
      return fix ? changed(name, value, fix) : [];
    }),
  );

/** pcs replaces a whole operation, so the options that stay are given again. */
const operationsOf = (resource: Element): ChangedSetting[] =>
  (childNamed(resource, 'operations')?.children ?? []).flatMap(({ attributes: { name: action = '', ...rest } }) => {
    const { id = '', class: standard } = resource.attributes;
    const options = Object.entries(rest).filter(([name]) => name !== 'id');
    return options
      .filter(([name]) => OPERATION_OPTIONS.includes(name))
      .map(([name, value]) => {
        const kept = options.flatMap((option) => (option[0] === name ? [] : option.map(quoteIfNeeded).join('=')));
        const operation = [...[id, 'op', action].map(quoteIfNeeded), ...kept].join(' ');
        return changed(name, value, `pcs ${standard === 'stonith' ? 'stonith' : 'resource'} update ${operation}`);
      });
  });

/** A setting that several resources have may have to go from all of them. */
function together(suspects: readonly ChangedSetting[]): Suspect[] {
  return suspects.flatMap((suspect) => {
    const alike = suspects.filter(({ id }) => id === suspect.id);
    return alike[1] === suspect ? { ...suspect, fix: alike.map(({ fix }) => fix).join(' && ') } : [];
  });
}

function quorumOptions({ members: [machine] }: Site): Suspect[] {
  const quorum = machine?.corosync?.settings.quorum;
  if (!quorum) return [];
  const options = [
    ['wait_for_all', '0', quorum.twoNode && !quorum.waitForAll],
    ['auto_tie_breaker', '1', quorum.autoTieBreaker],
  ] as const;
  return options.flatMap(([name, value, isSet]) =>
    isSet ? changed(name, value, whileStopped(`pcs quorum update ${name}=`)) : [],
  );
}

function dropIns({ members }: Site): Suspect[] {
  const paths = members.flatMap((machine) => UNITS.flatMap((unit) => dropInPaths(machine, `${unit}.service`)));
  return [...new Set(paths.filter((path) => path.startsWith('/etc/')))].map((path) => {
    const file = quoteIfNeeded(path);
    return {
      ko: `${path} 파일이 유닛의 기본 설정을 바꿉니다.`,
      en: `${path} overrides the unit's defaults.`,
      prepare: `if [ -e ${file} ]; then mv ${file} ${file}.disabled && systemctl daemon-reload; fi`,
      fix: 'pcs cluster status',
    };
  });
}

export function changedSettings(site: Site): Suspect[] {
  const configuration = childNamed(site.configuration.cluster.cib, 'configuration');
  const elements = configuration ? [...walk(configuration)] : [];
  const inCib = elements.flatMap((element) => [...attributesOf(element), ...operationsOf(element)]);
  return [...inCib, ...together(inCib), ...quorumOptions(site), ...dropIns(site)];
}
