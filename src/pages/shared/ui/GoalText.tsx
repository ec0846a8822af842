/** A line of a lab, in which backticks mark code. */
export function GoalText({ text }: { text: string }) {
  return (
    <span className="goal-text">
      {[...text.split('`').entries()].map(([at, part]) => (at % 2 === 1 ? <code key={at}>{part}</code> : part))}
    </span>
  );
}
