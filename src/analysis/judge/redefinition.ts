/** What a service used to answer says nothing once the administrator has changed what it is. */
import type { Primitive } from '../facts/primitives';
import { defaultPort } from './listeners';
import type { Service } from './services';

function differ(before: Service | undefined, now: Service | undefined, counts: (member: Primitive) => boolean) {
  const definitionOf = ({ primitives, isDisabled }: Service) =>
    JSON.stringify([primitives.filter(counts).map(({ id, type, parameters }) => [id, type, parameters]), isDisabled]);
  return before !== now && (!before || !now || definitionOf(before) !== definitionOf(now));
}

/** Any member has changed. */
export const isRedefined = (before?: Service, now?: Service): boolean => differ(before, now, () => true);

/** A server, a script, a mount or an export has changed. A unit that was there before may be a server under another name. */
export const isContentRedefined = (
  before?: Service,
  now?: Service,
  isScript?: (member: Primitive) => boolean,
): boolean =>
  differ(before, now, (member) => {
    if (isScript?.(member)) return true;

    const { id, type, parameters } = member;
    const wasUnit = before?.primitives.some((each) => each.id === id && each.class !== 'ocf');
    return wasUnit || defaultPort(type) !== undefined || parameters.directory !== undefined;
  });
