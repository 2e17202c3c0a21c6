// The theme, colour, text size and rows that were chosen on this device (src/ui/styles/appearance.ts), before anything is painted.
// It is a script of its own because the page's scripts run later, and its policy allows none within the page.
{
  const root = document.documentElement;
  const show = () => {
    for (const name of ['theme', 'accent', 'text', 'rows']) {
      try {
        const value = localStorage.getItem(`holdfast/${name}`);
        if (value) root.dataset[name] = value;
        else delete root.dataset[name];
      } catch {
        // Without storage nothing was chosen.
      }
    }
    const { theme } = root.dataset;
    for (const colour of document.querySelectorAll('meta[data-theme]')) {
      const own = colour.dataset.theme;
      colour.media = !theme ? `(prefers-color-scheme: ${own})` : own === theme ? 'all' : 'not all';
    }
  };
  show();
  addEventListener('storage', show);
}
