@import io.groundwork.controller.report.page.Failures
@param Failures trouble
@if(!trouble.failures().isEmpty() || !trouble.problems().isEmpty() || !trouble.diagnoses().isEmpty())
<section id="trouble" aria-labelledby="trouble-head">
  <h2 id="trouble-head">What went wrong</h2>
  @for(var failure : trouble.failures())
    <div class="failure item">
      <p><b>@if(!failure.host().isEmpty())${failure.host()} · @endif${failure.text("what")}</b></p>
      <p>${failure.text("why")}</p>
      @if(!failure.text("do").isEmpty())
        <p class="next">${failure.text("do")}</p>
      @endif
    </div>
  @endfor
  @if(!trouble.problems().isEmpty())
    <ul class="problems">
      @for(var problem : trouble.problems())
        <li class="item">${problem}</li>
      @endfor
    </ul>
  @endif
  @for(var diagnosis : trouble.diagnoses())
    <details class="diagnosis item" open>
      <summary>Diagnosis: <b>${diagnosis.unit()}</b> on <b>${diagnosis.host()}</b></summary>
      @for(var field : diagnosis.more())
        <p class="field"><span class="name">${field.name()}</span> ${field.value()}</p>
      @endfor
      <pre tabindex="0">${diagnosis.text()}</pre>
    </details>
  @endfor
</section>
@endif
