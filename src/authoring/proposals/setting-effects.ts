/**
 * Values in effect, however they are written: inherited, in other units or by default. These are proposed only if the task
 * gives the value, or if a step has no effect that could be seen otherwise.
 */
import { isSame } from '../../analysis/facts/meaning';
import { metaOf, optionOf, parameterOf } from '../../lab/expressions/settings';
import { type Context, celCall, celText, type Effect, type Effects, heldBy } from './effect';
import { type Named, nameOf, primitivesOf } from './selectors';

const SETTING = /(?<=[\s'"])([a-z][\w-]*)=['"]?([^\s'";]+)/g;
const OPERATION = /\b(monitor|start|stop|promote|demote)((?: +[\w-]+=[^\s;]+)+)/g;

export function* settingEffects(context: Context): Effects {
  const resources = primitivesOf(context.world).map((primitive) => nameOf(primitive, context));
  const commands = context.typed.replaceAll('\\\n', ' ').split(/[;\n]|&&/);
  for (const command of commands.filter((each) => /\bpcs /.test(each))) {
    const effects = [...settingsIn(command, resources, context)];
    // A task may give one value in figures and another in words, such as "twice".
    const isAsked = !command.includes(' create ') && effects.some(({ rank }) => rank === 'purpose');
    yield* effects.map((effect): Effect => (isAsked ? { ...effect, rank: 'purpose' } : effect));
  }
}

function* settingsIn(command: string, resources: readonly Named[], context: Context): Effects {
  const { world } = context;
  const words = command.split(/\s+/);
  const named = resources.filter(({ primitive: { id, parents } }) =>
    [id, ...parents].some((each) => words.includes(each)),
  );
  // Defaults show in any resource.
  const resource = named.find(({ primitive }) => words.includes(primitive.id)) ?? named[0] ?? resources.at(-1);
  if (resource) yield* operations(command, resource, context);

  for (const [, name = '', value = ''] of command.replace(OPERATION, '').matchAll(SETTING)) {
    const places = [
      { found: optionOf(world, name), reads: celCall('option', name), owner: undefined },
      ...(resource && !resource.selector.includes(` ${name}`)
        ? [
            {
              found: metaOf(world, resource.selector, name),
              reads: celCall('meta', resource.selector, name),
              owner: resource,
            },
            {
              found: /passw/.test(name) ? '' : parameterOf(world, resource.selector, name),
              reads: celCall('parameter', resource.selector, name),
              owner: resource,
            },
          ]
        : []),
    ];
    const place = places.find(({ found }) => found !== '' && isSame(world, found, value));
    if (place) yield settingOf(place.owner, name, value, `same(${place.reads}, ${celText(value)})`, context);
  }
}

function* operations(command: string, resource: Named, context: Context): Effects {
  for (const [, operation = '', options = ''] of command.matchAll(OPERATION))
    for (const [, name = '', value = ''] of options.matchAll(SETTING)) {
      const isIt = `op.name == ${celText(operation)} && same(op[${celText(name)}], ${celText(value)})`;
      const holds = `${celCall('operations', resource.selector)}.exists(op, ${isIt})`;
      yield { ...settingOf(resource, name, value, holds, context), subject: `${operation} ${name}=${value}` };
    }
}

function settingOf(owner: Named | undefined, name: string, value: string, holds: string, { asksFor }: Context): Effect {
  const rank = asksFor(name, value) ? 'purpose' : 'setting';
  return heldBy(rank, `${owner?.primitive.id ?? 'cluster'} settings`, `${name}=${value}`, holds, (all) => ({
    ko: `${owner ? `${owner.label} 리소스` : '클러스터'}에 다음 설정이 적용되어 있습니다: ${all}`,
    en: `In effect for ${owner?.label ?? 'the cluster'}: ${all}.`,
  }));
}
