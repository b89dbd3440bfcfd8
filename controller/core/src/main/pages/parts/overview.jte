@import io.groundwork.controller.report.page.Overview
@param Overview overview
@param int damaged
<header class="top state-${overview.state()}">
  <p class="brand">Groundwork</p>
  <h1>${overview.title()}</h1>
  <p class="verdict" role="status">${overview.verdict()}</p>
  @if(!overview.reason().isEmpty())
    <p class="reason">${overview.reason()}</p>
  @endif
  @if(damaged > 0)
    <p class="reason">${damaged == 1 ? "One line of the log could not be read and is left out." : damaged + " lines of the log could not be read and are left out."}</p>
  @endif
  <ul class="counts">
    @for(var count : overview.counts())
      <li class="${count.bad() ? "bad" : ""}"><b>${count.value()}</b> ${count.name()}</li>
    @endfor
  </ul>
  <dl class="facts">
    @for(var fact : overview.facts())
      <div><dt>${fact.name()}</dt><dd>${fact.value()}</dd></div>
    @endfor
  </dl>
</header>
