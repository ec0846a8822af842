import { type Person, rosterIndex, spellingsOf } from '../gradebook/students';
import type { Application } from '../live/joining';
import { ClassError, type Member } from '../live/protocol';

/** A namesake's ID is part of their name, so it also tells their results, work files and lab values apart. */
export const withId = (name: string, id?: string) => (id ? `${name} (${id})` : name);
const withoutId = (name: string) => name.replace(/ \(.*\)$/, '');

/**
 * The name under which a student joins, and the members who may be the same person. Throws ClassError if the student must
 * answer a question first.
 */
export function identify(application: Application, roster: readonly Person[], members: readonly Member[]) {
  const { name: typed, studentId, isUnlisted, isNamesake } = application;
  const name = withId(typed, studentId);
  const linesOf = rosterIndex(roster);
  const lines = linesOf(name);

  const isSameAs = (wanted: string) => {
    const spellings = spellingsOf(wanted);
    return (other: string) => spellingsOf(other).some((spelling) => spellings.includes(spelling));
  };
  const isName = isSameAs(name);
  const isTyped = isSameAs(typed);
  const hasSameLine = (other: string) => {
    const [line, rival] = linesOf(other);
    return line !== undefined && !rival && lines.includes(line);
  };
  const namesakes = members.filter((member) => isTyped(withoutId(member.name)));
  const areIdsInUse = namesakes.some((member) => !isTyped(member.name));
  if (!studentId && (isNamesake || lines.length > 1 || areIdsInUse)) throw new ClassError('needs-id');

  const same = members.filter((member) => isName(member.name) || hasSameLine(member.name));
  if (same.length > 0) return { name, candidates: same };

  const isListed = lines.length > 0 || linesOf(typed).some(({ listed }) => !listed?.id && !listed?.email);
  if (roster.length > 0 && !isListed && !isUnlisted) throw new ClassError('unlisted');

  // The first of two namesakes may have joined before anybody was asked for an ID.
  return { name, candidates: isNamesake ? [] : namesakes.filter((member) => isTyped(member.name)) };
}
