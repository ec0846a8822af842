import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { type Kind, parseDefinition, textOf } from '../libvirt/definition';
import { attempt, invalid, LibvirtError } from '../libvirt/errors';
import type { Arguments } from './arguments';
import { byName, type Call, type Command, done, fileText, lines, passes } from './command';
import { edit } from './xml';

interface Managed {
  readonly name: string;
  active: boolean;
  autostart: boolean;
}

type Change<T> = (world: World, host: Machine, object: T) => void;

/** Networks or pools: what they differ in. */
interface Species<T> {
  readonly kind: Exclude<Kind, 'domain'>;
  all(world: World, host: Machine): T[];
  definition(object: T, which?: 'config'): Element;
  isPersistent(object: T): boolean;
  define(world: World, host: Machine, root: Element): T;

  stop: Change<T>;
  undefine: Change<T>;
}

/** The filters that every `list` command has. */
export function isListed(args: Arguments, active: boolean, autostart: boolean, persistent: boolean): boolean {
  const isWanted = args.has('all') || args.has('state-shutoff') || active !== args.has('inactive');
  return isWanted && passes(args, { autostart, 'no-autostart': !autostart }, { persistent, transient: !persistent });
}

const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** The commands that networks and pools have alike. */
export function objectCommands<T extends Managed>(species: Species<T>) {
  const { kind } = species;
  const Kind = capital(kind);
  const noun = kind === 'pool' ? 'storage pool' : kind;
  const uuidOf = (object: T) => textOf(species.definition(object), 'uuid');
  const findIn = (world: World, host: Machine, key: string): T => {
    const found = species.all(world, host).find((each) => each.name === key || uuidOf(each) === key);
    if (!found)
      throw new LibvirtError(
        `failed to get ${kind} '${key}'`,
        `${capital(noun)} not found: no ${noun} with matching name '${key}'`,
      );
    return found;
  };
  const find = ({ libvirt, args }: Call) => findIn(libvirt.world, libvirt.host, args.get(kind));
  /** `failed` and `said` have `%` for the name. */
  const change =
    (failed: string, said: string, act: Change<T>): Command =>
    async (call) => {
      const { name } = find(call);
      await attempt(
        failed.replace('%', () => name),
        () => call.libvirt.transact((world, host) => act(world, host, findIn(world, host, name))),
      );
      return { done: said.replace('%', () => name) };
    };
  const verb = (word: string, past: string, act: Change<T>) =>
    change(`Failed to ${word} ${kind} %`, `${Kind} % ${past}\n`, act);
  const make = ({ libvirt }: Call, root: Element, start?: Change<T>) =>
    libvirt.transact((world, host) => {
      const isNew = !species.all(world, host).some(({ name }) => name === textOf(root, 'name'));
      const object = species.define(world, host, root);
      start?.(world, host, object);
      if (start && isNew) species.undefine(world, host, object);
      return object.name;
    });
  const fromFile =
    (start?: Change<T>): Command =>
    async (call) => {
      const [path, word] = [call.args.get('file'), start ? 'create' : 'define'];
      const text = fileText(call.process, path);
      const name = await attempt(`Failed to ${word} ${kind} from ${path}`, () =>
        make(call, parseDefinition(text, kind), start),
      );
      return done(`${Kind} ${name} ${word}d from ${path}`);
    };
  return {
    find,
    uuidOf,
    change,
    verb,
    make,
    fromFile,
    list:
      (table: (call: Call, shown: T[]) => string): Command =>
      (call) => {
        const { libvirt, args } = call;
        const shown = species
          .all(libvirt.world, libvirt.host)
          .filter((each) => isListed(args, each.active, each.autostart, species.isPersistent(each)))
          .sort(byName);
        const asked = ['uuid', 'name'].filter(args.has);
        return asked.length === 0
          ? table(call, shown)
          : lines(shown.map((each) => asked.map((field) => (field === 'name' ? each.name : uuidOf(each))).join(' ')));
      },
    uuid: (call: Call) => `${uuidOf(find(call))}\n`,
    name: (call: Call) => `${find(call).name}\n`,
    destroy: verb('destroy', 'destroyed', (world, host, object) => {
      if (!object.active) throw invalid(`${noun} '${object.name}' is not active`);
      species.stop(world, host, object);
    }),
    undefine: verb('undefine', 'has been undefined', species.undefine),
    autostart(call: Call) {
      const mark = call.args.has('disable') ? 'unmark' : 'mark';
      return change(
        `failed to ${mark} ${kind} % as autostarted`,
        `${Kind} % ${mark}ed as autostarted\n`,
        (_world, _host, object) => {
          if (!species.isPersistent(object)) throw invalid(`cannot set autostart for transient ${kind}`);
          object.autostart = mark === 'mark';
        },
      )(call);
    },
    async edit(call: Call) {
      const isChanged = await edit(
        call.process,
        () => species.definition(find(call), 'config'),
        (text) => make(call, parseDefinition(text, kind)),
      );
      return done(`${Kind} ${find(call).name} XML configuration ${isChanged ? 'edited' : 'not changed'}.`);
    },
  };
}
