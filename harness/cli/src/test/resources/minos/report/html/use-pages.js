// Uses the page in each frame as a reader would, and prints what has worked.
addEventListener('load', () => {
  const lines = [...document.querySelectorAll('iframe')].map(frame => {
    const view = frame.contentWindow;
    const one = selector => view.document.querySelector(selector);
    const click = element => element.dispatchEvent(new view.MouseEvent('click'));
    // The browser prints the document right after this handler, before the next frame.
    view.requestAnimationFrame = draw => draw();

    const uses = {
      zoom() {
        const width = () => Number(one('#whole .view').getAttribute('width'));
        const bars = () => [...one('#zoom').querySelectorAll('.op')].map(op => op.outerHTML).join();
        const home = one('#range').textContent;
        click(one('[data-do=whole]'));
        const [wholeWidth, wholeBars] = [width(), bars()];
        click(one('[data-do=in]'));
        const halved = Math.abs(width() - wholeWidth / 2) < 1 && bars() !== wholeBars;
        one('#zoom').dispatchEvent(new view.KeyboardEvent('keydown', { key: '0' }));
        return halved && one('#range').textContent === home;
      },
      search() {
        one('#find').value = 'ELECTED';
        one('#find').dispatchEvent(new view.Event('input'));
        const shown = [...one('#log').querySelectorAll('tr[data-t]')].filter(row => row.offsetHeight);
        return !one('#find').hidden && shown.length === 1 && shown[0].textContent.includes('elected');
      },
      selection() {
        const op = one('#zoom .op.refused') || one('#zoom .op') || one('.diagram .m');
        click(op);
        return one('#chosen').textContent === op.querySelector('title').textContent;
      },
    };
    const worked = frame.dataset.uses.split(' ').filter(name => uses[name]());
    return frame.name + ' has ' + worked.join(' ') + ';';
  });
  document.body.textContent = lines.join('\n');
});
