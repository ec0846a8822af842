import { useEffect, useState } from 'react';
import { type Application, JOIN_POLL_MS, randomId, requestNumber } from '../../../../classroom/live/joining';
import { ClassError, type ClassProblem } from '../../../../classroom/live/protocol';
import { showError } from '../../../shared/state/actions';
import { enterClass } from './joining';
import { serverFor } from './membership';

type Attempt = Application | { readonly code: string };

const PASSING: readonly ClassProblem[] = ['waiting', 'unreachable', 'rate', 'storage'];

/** Asks the server to let the student in, and keeps asking while the answer may change. */
export function useApplication(invitation: string) {
  const [ticket, setTicket] = useState(randomId);
  const [attempt, setAttempt] = useState<Attempt | null>(null);
  const [state, setState] = useState<ClassProblem | 'busy' | null>(null);

  useEffect(() => {
    let isCurrent = true;
    const ask = async () => {
      if (!attempt || !isCurrent) return;
      try {
        const member = await ('code' in attempt
          ? serverFor(attempt).member()
          : serverFor({ code: invitation }).join(attempt.name, { ...attempt, ticket }));
        if (!isCurrent) return;
        setState('busy');
        await enterClass(member, invitation);
      } catch (error) {
        if (!(error instanceof ClassError)) showError(error);
        else if (PASSING.includes(error.problem)) setTimeout(ask, JOIN_POLL_MS);
        if (isCurrent) setState(error instanceof ClassError ? error.problem : null);
      }
    };
    void ask();
    return () => {
      isCurrent = false;
    };
  }, [attempt, invitation, ticket]);

  return {
    state,
    application: attempt && 'name' in attempt ? attempt : null,
    number: requestNumber(ticket),
    apply(next: Attempt) {
      if (state === 'declined') setTicket(randomId());
      setState('busy');
      setAttempt(next);
    },
  };
}
