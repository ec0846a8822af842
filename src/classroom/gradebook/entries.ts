/**
 * What a gradebook holds besides results, as texts by key. The browser, the backup and the class server all keep this form.
 * An empty text is a deleted entry.
 */
export type Entries = ReadonlyMap<string, string>;

/** The course's files as JSON, and the same without solutions for students. */
export const COURSE = 'course';
export const HANDOUT = 'handout';
/** `RosterEntry[]` as JSON. */
export const ROSTER = 'roster';

/** The instructor's latest `Announcement` as JSON. */
export const ANNOUNCEMENT = 'announcement';

/** Has a value while the students' link takes no new names. */
export const JOINING_CLOSED = 'joining-closed';

const MEMBER = 'member/';

/** The name of a student who has joined the class server. */
export const memberKey = (id: string): string => MEMBER + id;
export const memberIdIn = (key: string): string | undefined =>
  key.startsWith(MEMBER) ? key.slice(MEMBER.length) : undefined;
/** A member's `Grades` as JSON. The member's page reads it. */
export const gradesKey = (id: string): string => `grades/${id}`;
/** The line of the roster whose personal invitation a member has used. */
export const invitedKey = (id: string): string => `invited/${id}`;
/** Has a value if the personal invitation with this digest was that of a member who has been removed. */
export const revokedKey = (digest: string): string => `revoked/${digest}`;
/** The ids of the browsers in which a member has signed in, as JSON. */
export const browsersKey = (id: string): string => `browsers/${id}`;
/** The same for the time before their personal invitation was used, when anybody could have typed their name. */
export const uninvitedBrowsersKey = (id: string): string => browsersKey(`uninvited/${id}`);
/** The `LoggedChange` with which an exam was added. It reaches the server before the course, so the exam is never open without it. */
export const firstSettingsKey = (lab: string): string => `first-settings/${lab}`;
export const commentKey = (person: string): string => `comment/${person}`;
/** The person whose row the instructor has put this one's results into. */
export const assignmentKey = (person: string): string => `assigned/${person}`;

/** Whether an entry decides who may join the class or sit an exam. */
export const isAdmissionKey = (key: string): boolean =>
  key === JOINING_CLOSED || [invitedKey, revokedKey, firstSettingsKey].some((keyOf) => key.startsWith(keyOf('')));

export const membersIn = (entries: Entries): { sender: string; name: string }[] =>
  [...entries].flatMap(([key, name]) =>
    key.startsWith(MEMBER) && name ? { sender: key.slice(MEMBER.length), name } : [],
  );
