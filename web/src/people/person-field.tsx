import { useRef, useState, type ComponentProps } from 'react';
import { isBot } from '../../../src/client/display-text/people-text.js';
import { t } from '../i18n/translate.js';
import { TextField } from '../ui/controls/text-field.js';
import { forNames } from '../ui/input/typing.js';
import { bareName } from './name-search.js';
import { NameSuggestions } from './name-suggestions.js';
import { usePeopleSearch } from './use-name-search.js';

/**
 * Asks for one username, and suggests people by any part of their names. It takes any other text too, because the search
 * doesn't find disabled or deleted accounts.
 */
export function PersonField(props: ComponentProps<typeof TextField>) {
  const { value, onValue } = props;
  const field = useRef<HTMLInputElement>(null);
  const [isOpen, setIsOpen] = useState(false);
  const query = value.trim();
  const isSought = isOpen && !query.startsWith('#');
  const { found } = usePeopleSearch(isSought ? query : undefined);
  const names = isSought ? found.map(({ username }) => username).filter((name) => !isBot(name)) : [];
  const isComplete = names.length === 1 && names[0]?.toLowerCase() === bareName(query).toLowerCase();
  return (
    <NameSuggestions
      field={field}
      query={query}
      names={isComplete ? [] : names}
      onPick={(name) => {
        onValue(name);
        setIsOpen(false);
      }}
      onDismiss={() => setIsOpen(false)}
    >
      <TextField
        {...forNames}
        placeholder={t('finding.searchName')}
        {...props}
        ref={field}
        aria-autocomplete="list"
        onValue={(text) => {
          onValue(text);
          setIsOpen(text.trim() !== '');
        }}
        onClick={() => setIsOpen(true)}
        onKeyDown={({ key }) => key === 'ArrowDown' && setIsOpen(true)}
        onBlur={() => setIsOpen(false)}
      />
    </NameSuggestions>
  );
}
