import { languageIn } from '../../../authoring/patterns';
import type { Scenario, Ticket } from '../../../authoring/scenario/model';
import type { Language } from '../../../text/translated';

type Tickets = Scenario['tickets'];

/** The only ticket is filed under the language that it is written in, whichever is `shown`. */
export function withTicket(all: Tickets, shown: Language, ticket: Ticket): { tickets: Tickets; language: Language } {
  const { [shown]: _replaced, ...others } = all;
  const words = ticket.title + ticket.text;
  if (words === '') return { tickets: others, language: shown };

  const language = Object.keys(others).length === 0 ? languageIn(words) : shown;
  return { tickets: { ...others, [language]: ticket }, language };
}
