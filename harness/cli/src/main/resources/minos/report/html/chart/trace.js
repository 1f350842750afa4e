//<![CDATA[
// What a trace can do beyond being read: open at the contradiction, and keep what a message says.
(() => {
  'use strict';

  document.querySelectorAll('.space').forEach(box => {
    const refused = box.querySelector('.refused');
    if (!refused) return;
    const place = refused.getBoundingClientRect();
    const frame = box.getBoundingClientRect();
    const visible = Math.min(box.clientHeight, innerHeight - Math.max(0, frame.top) % innerHeight);
    box.scrollTop += place.top + place.height / 2 - frame.top - visible * 0.8;
    box.scrollLeft += Math.max(0, place.right + 12 - frame.left - box.clientWidth);
  });

  const chosen = document.getElementById('chosen');
  document.querySelectorAll('.diagram g').forEach(group => {
    const title = group.querySelector('title');
    if (title) group.addEventListener('click', () => { chosen.textContent = title.textContent; });
  });
})();
//]]>
