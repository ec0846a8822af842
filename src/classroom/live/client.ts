import type { Part, RecordIndex } from '../record/parts';
import type { ExamChange } from '../sittings/changes';
import type { ExamsOverview } from '../sittings/overview';
import type { Input, InputReceipt, Opening, SatPaper, SittingWork, StudentExams } from '../sittings/protocol';
import type { Version } from '../sittings/sitting';
import type { Application, Decision, Renewal } from './joining';
import {
  ClassError,
  type ClassView,
  ENTRIES_PER_PAGE,
  HTTP_STATUS,
  type Member,
  type PersonalInvitation,
  type ReceivedEntry,
  type ReceivedResult,
  type Status,
  type StatusAnswer,
} from './protocol';

const TIMEOUT_MS = 30_000;

/** The class server's routes, for the holder of one credential. Every call rejects with ClassError. */
export function classClient(page: string, credential: string, send: (request: Request) => Promise<Response> = fetch) {
  async function call<Answer>(
    route: string,
    body?: BodyInit,
    read: (response: Response) => Promise<Answer> = (response) => response.json(),
  ): Promise<Answer> {
    const [method, path] = route.split(' ');
    const request = new Request(new URL(`api/${path}`, page), {
      method,
      body,
      // People type a code in groups and in either case.
      headers: { authorization: `Bearer ${credential.toUpperCase().replace(/[^A-Z0-9]/g, '')}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    try {
      const response = await send(request);
      if (response.ok) return await read(response);
      // A proxy may have a lower limit, and answers in its own format.
      const { problem } = await response.json().catch(() => ({}));
      if (response.status === 413 && !problem) throw new ClassError('proxy-limit');
      throw new ClassError(Object.hasOwn(HTTP_STATUS, problem) ? problem : 'unreachable');
    } catch (error) {
      throw error instanceof ClassError ? error : new ClassError('unreachable');
    }
  }
  return {
    /** Needs no credential. */
    reservedExams: () => call<string[]>('GET reserved-exams'),
    join: (name: string, details?: Omit<Application, 'name'>) =>
      call<Member>('POST join', JSON.stringify({ ...details, name })),

    /** Whose code this is. Unlike `member`, it accepts no invitation. */
    ownerName: () => call<string>('GET student/name'),
    member: () => call<Member>('GET student'),
    course: () => call<string>('GET student/course'),
    report: (status: Status) => call<StatusAnswer>('PUT student/status', JSON.stringify(status)),
    /** With `rank` the result is automatic, and is dropped if the student has a better one for its lab. */
    handIn: (text: string, rank?: number) =>
      call<null>(`POST student/results${rank === undefined ? '' : `?rank=${rank}`}`, text),
    record: () => call<RecordIndex>('GET student/record'),
    part: (version: number) =>
      call(
        `GET student/parts?version=${version}`,
        undefined,
        async (response) => new Uint8Array(await response.arrayBuffer()),
      ),
    savePart: (part: Part, content: string | Uint8Array) =>
      call<null>(`PUT student/parts?${new URLSearchParams({ part: JSON.stringify(part) })}`, content.slice()),
    exams: () => call<StudentExams>('GET student/exams'),
    openSitting: (opening: Opening) => call<SittingWork>('POST student/sittings', JSON.stringify(opening)),
    sendInput: (sitting: string, input: Input) =>
      call<InputReceipt>(`POST student/sittings/${sitting}/input`, JSON.stringify(input)),
    /** The work that was graded, once the reviews are released. */
    review: (sitting: string) => call<SittingWork>(`GET student/sittings/${sitting}`),

    view: () => call<ClassView>('GET class'),
    results: (after: number) => call<ReceivedResult[]>(`GET class/results?after=${after}`),
    async entries(after: number) {
      const entries: ReceivedEntry[] = [];
      for (;;) {
        const page = await call<ReceivedEntry[]>(`GET class/entries?after=${entries.at(-1)?.version ?? after}`);
        entries.push(...page);
        if (page.length < ENTRIES_PER_PAGE) return entries;
      }
    },
    saveEntry: (key: string, value: string) => call<null>(`PUT class/entries?${new URLSearchParams({ key })}`, value),
    decide: (request: string, decision: Decision) =>
      call<null>(`PUT class/requests/${request}`, JSON.stringify(decision)),
    invitations: () => call<PersonalInvitation[]>('GET class/invitations'),
    renewLinks: (renewal: Renewal) => call<{ secret: string }>('POST class/links', JSON.stringify(renewal)),
    cluster: (student: string) => call<string>(`GET class/students/${student}/cluster`),
    /** In a lab with steps, the latest of their worlds that the server has replayed. Otherwise it is empty. */
    confirmedEnd: (student: string) =>
      call(`GET class/students/${student}/confirmed`, undefined, (response) => response.blob()),
    lowerHand: (student: string) => call<null>(`DELETE class/students/${student}/hand`),
    remove: (student: string) => call<null>(`DELETE class/students/${student}`),
    examsOverview: () => call<ExamsOverview>('GET class/exams'),
    changeExam: (change: ExamChange) => call<null>('POST class/exams/changes', JSON.stringify(change)),
    sittingInput: (sitting: string, { branch, length }: Version) =>
      call<unknown[]>(`GET class/sittings/${sitting}/input?branch=${branch}&length=${length}`),
    sittingPaper: (sitting: string) => call<SatPaper>(`GET class/sittings/${sitting}/paper`),
    /** Entries for a backup. `saveEntry` restores them. */
    examArchive: () => call<[string, string][]>('GET class/exams/archive'),
  };
}

export type ClassClient = ReturnType<typeof classClient>;
