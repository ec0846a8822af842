import * as z from 'zod/mini';
import { labSchema, meanings, type Translated } from './schema';

/** The shape of `lab.yaml` for editors, with what each field means. */
export function labJsonSchema(language: keyof Translated): z.core.JSONSchema.BaseSchema {
  return z.toJSONSchema(labSchema, {
    target: 'draft-7',
    override: ({ zodSchema, jsonSchema }) => {
      const meaning = meanings.get(zodSchema);
      if (meaning) jsonSchema.description = meaning[language];
    },
  });
}
