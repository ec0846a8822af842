import type { ComparedOutputs } from '../../../course/schema';
import { versionsText } from '../../../kernel/tool-set';
import { AnnotatedOutput } from './AnnotatedOutput';

/** What one command prints with each tool set, side by side. */
export function Comparison({ outputs }: { outputs: ComparedOutputs }) {
  return (
    <div className="course-comparison">
      {outputs.map(({ tools, output }) => (
        <section key={tools} aria-label={versionsText(tools)}>
          <strong>{versionsText(tools)}</strong>
          <AnnotatedOutput output={output} />
        </section>
      ))}
    </div>
  );
}
